import { toText } from '@shared/bytes';
import { CANARY, canaryOf } from '@shared/patterns/config';
import { once } from '@shared/values/once';
import type { ClientContext } from './context';

/** The setting that an app shows. */
const SHOWN = 'greeting';
const MAX_LENGTH = 100;

// Each change of any key reads these again, and their values can be large.
const textOf = once((value) => toText(value.subarray(0, 4 * MAX_LENGTH)));
const canaryIn = once((value) => canaryOf(toText(value)));

/** Follows a shared configuration, and applies a canary that names it. */
export function app(context: ClientContext): void {
  const { mirror } = context;
  const { name, prefix } = context.order;
  const valueOf = (setting: string) => mirror.keys.get(prefix + setting)?.value ?? new Uint8Array();
  let applied: string | null = null;
  mirror.onChange(() => {
    if (mirror.revision === null) return;
    const revision = String(mirror.revision);
    const canary = canaryIn(valueOf(CANARY));
    const staged = canary?.apps.includes(name) ? canary.edits.find((edit) => edit.name === SHOWN) : undefined;
    const says = (staged ? (staged.value ?? '') : textOf(valueOf(SHOWN))).slice(0, MAX_LENGTH);
    context.believe({ phase: 'watching', isInTouch: mirror.isLive, revision, says });
    if (revision !== applied) context.report({ kind: 'applies', client: name, revision });
    applied = revision;
  });
}
