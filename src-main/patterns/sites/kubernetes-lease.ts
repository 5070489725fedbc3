import type { Meaning } from '@shared/contract/patterns';
import { MalformedMessage, Fields } from '../../etcd/fields';
import { MAX_OTHER_FIELDS } from '../../etcd/limits';

const MAGIC = Buffer.from('k8s\0');
/** The year 2255. Seconds. */
const LATEST = 9e9;

/** Reads a `coordination.k8s.io/v1` Lease as the API server stores it; null for any other value. Field numbers are those of its generated.proto. */
export function kubernetesLease(value: Uint8Array): Pick<Meaning, 'who' | 'term'> | null {
  if (!MAGIC.equals(value.subarray(0, MAGIC.length))) return null;
  const envelope = value.subarray(MAGIC.length);
  try {
    if (textOf(fieldAt(envelope, 1, 2)) !== 'Lease') return null;
    const ofSpec = (...path: number[]) => fieldAt(envelope, 2, 2, ...path);
    const timeAt = (no: number) => {
      const seconds = ofSpec(no, 1)?.value ?? LATEST;
      return seconds < LATEST ? seconds * 1000 : null;
    };
    const [ttl, acquiredAt, renewedAt] = [Math.min(ofSpec(2)?.value ?? 0, LATEST), timeAt(3), timeAt(4)];
    return {
      who: textOf(ofSpec(1)),
      term: renewedAt === null ? null : { acquiredAt, endsAt: renewedAt + ttl * 1000, ttl },
    };
  } catch (error) {
    if (error instanceof MalformedMessage) return null;
    throw error;
  }
}

function fieldAt(message: Uint8Array, ...[no, ...inner]: number[]): Fields | null {
  const fields = new Fields(message, 0, message.length);
  for (let count = 0; count < MAX_OTHER_FIELDS && fields.next(); count++)
    if (fields.no === no) return inner.length === 0 ? fields : fieldAt(fields.view(), ...inner);
  return null;
}

function textOf(field: Fields | null): string {
  return field ? Buffer.from(field.view()).toString() : '';
}
