export const txn = {};
