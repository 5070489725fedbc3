import type { KeyAction } from '../view/subject';

/** The actions that open the transaction builder. */
export function useTxnActions(): readonly KeyAction[] {
  return [];
}
