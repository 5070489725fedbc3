import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { onScopeDispose } from 'vue';

/** What other areas can ask of the terminal area. Each returns false when no terminal is available. */
interface Terminals {
  type(connection: ConnectionRef, text: string): Promise<boolean>;
  open(connection: ConnectionRef, member: string): Promise<boolean>;
}

let provided: Terminals | null = null;

/** The terminal area registers how to do these, until the effect scope ends. */
export function provideTerminals(terminals: Terminals): void {
  provided = terminals;
  onScopeDispose(() => {
    if (provided === terminals) provided = null;
  });
}

/** Types a text, without Enter, into a new terminal of `connection`. False when that fails. */
export function typeIntoTerminal(connection: ConnectionRef, text: string): Promise<boolean> {
  return provided?.type(connection, text) ?? Promise.resolve(false);
}

/** Opens a terminal whose etcdctl asks only that member. False when that fails. */
export function openTerminal(connection: ConnectionRef, member: string): Promise<boolean> {
  return provided?.open(connection, member) ?? Promise.resolve(false);
}
