export const clusterFiles = {};
