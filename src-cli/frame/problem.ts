import { failureText } from '../../src-renderer/i18n/failure-text';
import { failureOf } from '../../src-renderer/rpc/failure';
import { texts } from '../texts/index';
import type { Problem } from './output';

/** Puts a failure of the engine into the window's words. Any other error is a bug. */
export function problemOf(error: unknown): Problem {
  const failure = failureOf(error);
  if (failure) {
    const { what, next } = failureText(failure);
    return { code: failure.code, message: what, next, data: failure.data };
  }
  const { message, stack } = error instanceof Error ? error : new Error(String(error));
  return {
    code: 'UNEXPECTED',
    message: texts.program.unexpected(message),
    next: texts.program.report,
    data: { stack },
  };
}
