/** Control characters that do not occur in text; tabs and line ends are fine. */
export const CONTROLS = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/;

/** A shorter word is not taken for base64 or a token unless the user asks. Characters. */
export const MIN_ENCODED_LENGTH = 16;

/** Whether a text is surely just that, so that nobody needs to wait for the table of formats. */
export function isPlainText(text: string): boolean {
  return !CONTROLS.test(text) && !mayBeEncoded(text);
}

/** Whether a text without controls could be base64, a token, or what Kubernetes has encrypted. */
export function mayBeEncoded(text: string): boolean {
  return text.startsWith('k8s:enc:') || (text.length >= MIN_ENCODED_LENGTH && !/[^\w+/=.\r\n-]/.test(text));
}
