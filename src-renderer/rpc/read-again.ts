import { watch } from 'vue';
import { transportState } from './engine';
import { TransportLost } from './failure';

/**
 * Repeats a read after a reconnect if it failed with `TransportLost`, until the effect scope ends. Not for actions,
 * which the user repeats.
 */
export function readAgainOnReconnect(error: () => unknown, read: () => unknown): void {
  watch(transportState, (state) => {
    if (state === 'open' && error() instanceof TransportLost) void read();
  });
}
