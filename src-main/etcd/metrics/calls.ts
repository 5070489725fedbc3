import { FAILED_CODES } from '@shared/etcd/limits';
import type { Labels } from './prometheus';
import { increase, type Scrape } from './scrape';

/**
 * The unary calls that a member answered between two scrapes, and those of them that failed; see `increase`. Streams do not
 * count, because etcd records an ordinary end of a watch as Unavailable.
 */
export function callsBetween(
  earlier: Scrape | null,
  later: Scrape,
): { readonly all: number; readonly failed: number } | null {
  const isUnary = (labels: Labels) => labels['grpc_type'] === 'unary';
  const hasFailed = (labels: Labels) => isUnary(labels) && FAILED_CODES.includes(labels['grpc_code'] ?? '');
  const all = increase(earlier, later, 'grpc_server_handled_total', isUnary);
  const failed = increase(earlier, later, 'grpc_server_handled_total', hasFailed);
  return all === null || failed === null ? null : { all, failed };
}
