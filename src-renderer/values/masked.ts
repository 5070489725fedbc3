import type { DecodedValue } from '@shared/contract/values';
import { MASK, maskSecrets } from '@shared/values/secrets';
import { showValue, textIn, type ValueMode } from './value-mode';

/** What is shown of a content until the user asks for its secrets; null when it has none that are recognised. */
export function maskedText(
  { content, fact }: Pick<DecodedValue, 'fact'> & { readonly content: Uint8Array },
  mode: ValueMode,
): string | null {
  const exact = textIn(content);
  // Latin-1 text and binary formats can hold a readable password, too. They are hidden whole.
  const text = exact ?? new TextDecoder().decode(content);
  const masked = maskSecrets(text);
  if (masked !== text)
    return mode === 'hex' || exact === null ? MASK : showValue(new TextEncoder().encode(masked), mode).text;
  // In any other form than its YAML or JSON, all of a Secret is hidden.
  return fact?.is === 'object' && fact.kind === 'Secret' ? MASK : null;
}
