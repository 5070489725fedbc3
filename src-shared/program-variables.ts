/** The variables that lead the user's program to a cluster: those of etcdctl, and the endpoints under their other usual name. */
export function programVariables(ofEtcdctl: Readonly<Record<string, string>>): Record<string, string> {
  const endpoints = ofEtcdctl['ETCDCTL_ENDPOINTS'];
  return { ...ofEtcdctl, ...(endpoints !== undefined && { ETCD_ENDPOINTS: endpoints }) };
}
