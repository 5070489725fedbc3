/** Whether a host, as a URL spells it, is this machine. A name such as 127.example.com can lead anywhere. */
export function isLoopback(host: string): boolean {
  return /^(?:localhost|127(?:\.(?:25[0-5]|2[0-4]\d|1?\d?\d)){3}|\[::1\])$/i.test(host);
}
