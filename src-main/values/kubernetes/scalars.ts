import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { varintOf } from '../protobuf/wire';
import { type Tree, treeOf } from './tree';

interface Scalar {
  readonly wire: WireType;
  read(body: Buffer): Tree;
  /** null when the tree is not of this type. */
  write(tree: Tree): Uint8Array | null;
}

const integer = (bits: number): Scalar => ({
  wire: WireType.Varint,
  read: (body) => BigInt.asIntN(bits, varintOf(body)),
  write: (tree) =>
    typeof tree === 'bigint' && BigInt.asIntN(bits, tree) === tree
      ? new BinaryWriter().int64(tree).finish()
      : null,
});

/** The bytes that a tree has as base64, or null. Node alone would skip what is not base64. */
export function bytesIn(tree: Tree): Buffer | null {
  if (typeof tree !== 'string') return null;
  const bytes = Buffer.from(tree, 'base64');
  return bytes.toString('base64') === tree.replaceAll('\n', '') ? bytes : null;
}

/** The scalars of protobuf that Kubernetes uses. */
export const scalars: Readonly<Record<string, Scalar>> = {
  string: {
    wire: WireType.LengthDelimited,
    read: (body) => body.toString(),
    write: (tree) => (typeof tree === 'string' ? Buffer.from(tree) : null),
  },
  bytes: { wire: WireType.LengthDelimited, read: (body) => body.toString('base64'), write: bytesIn },
  bool: {
    wire: WireType.Varint,
    read: (body) => varintOf(body) !== 0n,
    write: (tree) => (typeof tree === 'boolean' ? Buffer.of(Number(tree)) : null),
  },
  int32: integer(32),
  int64: integer(64),
  double: {
    wire: WireType.Bit64,
    read: (body) => treeOf(body.readDoubleLE()),
    write: (tree) =>
      typeof tree === 'number' || typeof tree === 'bigint'
        ? new BinaryWriter().double(Number(tree)).finish()
        : null,
  },
};

/** How a scalar or a message is stored. */
export function wireOf(type: string): WireType {
  return scalars[type]?.wire ?? WireType.LengthDelimited;
}
