/** gRPC's codes in their order, spelled as etcd's metrics and Go's errors spell them. */
const NAMES = [
  'OK',
  'Canceled',
  'Unknown',
  'InvalidArgument',
  'DeadlineExceeded',
  'NotFound',
  'AlreadyExists',
  'PermissionDenied',
  'ResourceExhausted',
  'FailedPrecondition',
  'Aborted',
  'OutOfRange',
  'Unimplemented',
  'Internal',
  'Unavailable',
  'DataLoss',
  'Unauthenticated',
];

/** The name of a gRPC status, such as `Unavailable` for 14. */
export function grpcStatusName(code: number): string {
  return NAMES[code] ?? String(code);
}
