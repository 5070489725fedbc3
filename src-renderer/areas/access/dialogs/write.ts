import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ReadFrom } from '@shared/contract/base/read-from';
import type { Sender } from '../../../rpc/wire';

/** What a dialog does when it is confirmed. `at` is the start of the call's input, and `sender` its options. */
export type Write = (at: ReadFrom & { readonly connection: ConnectionRef }, sender: Sender) => Promise<void>;
