/** Whether the system may show this page's notifications. Asks the user when they have not decided yet. */
export async function mayNotify(): Promise<boolean> {
  return 'Notification' in window && (await Notification.requestPermission()) === 'granted';
}

/** Shows a notification of the system, where that is allowed. Windows that use the same `tag` show it once. */
export function notify(title: string, options: { body: string; tag: string }, clicked: () => void): void {
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  const body = withoutMarkup(options.body);
  new Notification(title, { ...options, body, silent: true }).addEventListener('click', clicked);
}

/**
 * Linux desktops read links and images in the body of a notification, and Electron passes it on unchanged. Other systems would
 * show `&lt;` as it is, so these characters are written in the notation of keys.
 */
function withoutMarkup(text: string): string {
  return text.replaceAll('<', String.raw`\x3c`).replaceAll('&', String.raw`\x26`);
}

const CHIME_SECONDS = 0.5;

/** Plays two short tones. A browser stays silent until the user has clicked or typed in the page. */
export function chime(): void {
  const audio = new AudioContext();
  const tone = new OscillatorNode(audio, { frequency: 660 });
  const volume = new GainNode(audio);
  tone.frequency.setValueAtTime(880, CHIME_SECONDS / 4);
  volume.gain.setValueAtTime(0.2, 0).exponentialRampToValueAtTime(0.001, CHIME_SECONDS);
  tone.connect(volume).connect(audio.destination);
  tone.start();
  tone.stop(CHIME_SECONDS);
  setTimeout(() => void audio.close(), 2 * CHIME_SECONDS * 1000);
}
