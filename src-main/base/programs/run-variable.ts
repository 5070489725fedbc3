/**
 * Every process of a throwaway cluster has this variable, and so has the command that runs with it. Its value is the cluster's data
 * folder. Children inherit it, so it finds them after their parent has ended, and in any process group.
 */
export const RUN_VARIABLE = 'QUORATE_RUN';
