import type { DecodedValue } from '@shared/contract/values';
import { MASK } from '@shared/values/secrets';
import { showValue, type ValueMode } from './value-mode';

/** What is shown of a content until the user asks for its secrets; null when the engine has found none. */
export function maskedText({ masked }: Pick<DecodedValue, 'masked'>, mode: ValueMode): string | null {
  if (masked === undefined) return null;
  return mode === 'hex' ? MASK : showValue(new TextEncoder().encode(masked), mode).text;
}
