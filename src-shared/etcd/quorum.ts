/** How many of `voters` must agree. */
export function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** How many of `voters` may fail while the rest still has a quorum. */
export function survives(voters: number): number {
  return voters - quorumOf(voters);
}
