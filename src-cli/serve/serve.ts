import { once } from 'node:events';
import { isFailure, systemErrorCode } from '../../src-main/base/failure';
import { startupErrorText } from '../../src-main/base/host/startup-error';
import { startBrowserHost } from '../../src-main/serve/serve';
import type { Invocation } from '../frame/action';
import { CommandError, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { openBrowser } from './browser';

export interface ServeFlags {
  readonly port?: number;
  readonly host?: string;
  readonly terminal?: boolean;
  readonly open?: boolean;
}

const say = texts.serve;

/** Serves the app to browsers until a signal ends it. */
export async function serve(invocation: Invocation<ServeFlags>): Promise<number> {
  const { options, output, signal, parts } = invocation;
  const { port = 0, host = port === 0 ? null : '127.0.0.1', terminal = false } = options;
  const refuse = (error: unknown) => {
    throw whyNotStarted(error, options);
  };
  const { startEngine, ...served } = await startBrowserHost({ port, host, terminal }, parts).catch(refuse);
  await output.result({ ...served, pid: process.pid }, () => say.at(served.url));
  if (process.stdout.isTTY) output.note(say.howToStop);
  if (options.open && !signal.aborted) await openBrowser(served.url, invocation);
  const engine = await startEngine().catch(refuse);
  if (!signal.aborted) await once(signal, 'abort');
  const { ending, staying } = engine.running();
  if (!output.isJson) output.line(say.stopping(ending, staying));
  return FINE;
}

function whyNotStarted(error: unknown, { port = 0, host = '' }: ServeFlags): CommandError {
  const code = systemErrorCode(error);
  if (code === 'EADDRINUSE') return new CommandError('PORT_TAKEN', say.portTaken(port), say.otherPort);
  if (code === 'EADDRNOTAVAIL')
    return new CommandError('USAGE', say.addressElsewhere(host), say.otherAddress);
  return new CommandError(isFailure(error) ? error.code : 'NOT_STARTED', startupErrorText(error));
}
