/** The parts of hpack.js that `HeaderReader` uses. */
declare module 'hpack.js' {
  interface Decoder {
    push(bytes: Buffer): void;
    isEmpty(): boolean;
    decodeBit(): number;
    decodeInt(): number;
    decodeStr(): Uint8Array | number[];
  }

  interface Table {
    lookup(index: number): { readonly name: string; readonly value: string };
    add(name: string, value: string, nameSize: number, valueSize: number): void;
    updateSize(size: number): void;
  }

  const hpack: {
    readonly decoder: { create(): Decoder };
    readonly table: { create(options: { maxSize: number }): Table };
    readonly utils: { stringify(bytes: Uint8Array | number[]): string };
  };
  export default hpack;
}
