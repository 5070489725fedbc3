import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

function message(...fields: (number | string | Uint8Array)[]): Uint8Array {
  const writer = new BinaryWriter();
  for (const [index, field] of fields.entries()) {
    if (typeof field === 'number') writer.tag(index + 1, WireType.Varint).int64(field);
    else writer.tag(index + 1, WireType.LengthDelimited).bytes(Buffer.from(field));
  }
  return writer.finish();
}

/** A Lease of 15 s as Kubernetes stores it. Times are seconds since 1970. */
export function storedLease(holder: string, acquiredAt = 1_700_000_000, renewedAt = acquiredAt + 60): Buffer {
  const spec = message(holder, 15, message(acquiredAt, 0), message(renewedAt, 0), 3);
  const envelope = message(
    message('coordination.k8s.io/v1', 'Lease'),
    message(message('kube-scheduler'), spec),
    '',
    '',
  );
  return Buffer.concat([Buffer.from('k8s\0'), envelope]);
}
