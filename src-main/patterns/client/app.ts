import { toText } from '@shared/bytes';
import { CANARY, canaryOf } from '@shared/patterns/config';
import { once } from '@shared/values/once';
import type { Self } from './self';

/** The setting that an app shows. */
const SHOWN = 'greeting';
const LONGEST = 100;

// Each change of any key reads these again, and their values can be large.
const textOf = once((value) => toText(value.subarray(0, 4 * LONGEST)));
const canaryIn = once((value) => canaryOf(toText(value)));

/** Follows a shared configuration, and applies a canary that names it. */
export function app(self: Self): void {
  const { mirror } = self;
  const { name, prefix } = self.order;
  const valueOf = (setting: string) => mirror.keys.get(prefix + setting)?.value ?? new Uint8Array();
  let applied: string | null = null;
  mirror.onChange(() => {
    if (mirror.revision === null) return;
    const revision = String(mirror.revision);
    const canary = canaryIn(valueOf(CANARY));
    const staged = canary?.apps.includes(name) ? canary.edits.find((edit) => edit.name === SHOWN) : undefined;
    const says = (staged ? (staged.value ?? '') : textOf(valueOf(SHOWN))).slice(0, LONGEST);
    self.believe({ phase: 'watching', isInTouch: mirror.isLive, revision, says });
    if (revision !== applied) self.report({ kind: 'applies', client: name, revision });
    applied = revision;
  });
}
