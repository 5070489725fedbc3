import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';

/**
 * Connections that have not shown a session yet, at most. Any user of the machine can open them; a browser shows its session
 * at once.
 */
export const MOST_STRANGERS = 100;

/** Connections that have shown no key, at most. Any local server can get the cookie, and must not push out the audience with it. */
export const MOST_KEYLESS = 200;

/** Connections that have not shown the presenter's key, at most: anybody in the audience can open them. */
export const MOST_GUESTS = 400;

/** Closes the oldest connection that is not known when there are more than `most`, so that a page always gets in. */
export function limitStrangers(
  server: Server,
  most: number,
  isKnown: (request: IncomingMessage) => boolean,
): void {
  const strangers = new Set<Socket>();
  server.on('connection', (socket: Socket) => {
    strangers.add(socket);
    socket.once('close', () => strangers.delete(socket));
    const [oldest] = strangers;
    if (oldest && strangers.size > most) strangers.delete(oldest.destroy());
  });
  const meet = (request: IncomingMessage) => {
    if (isKnown(request)) strangers.delete(request.socket);
  };
  server.on('request', meet);
  server.on('upgrade', meet);
}
