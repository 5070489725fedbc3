import { urlsIn } from '../data/identity';
import { portIn } from '../process/plan';

/**
 * The peer port that Quorate gave the member whose data is in that folder, which is the one after its client port. Null when its
 * peer URL was changed by hand, or the data has no URLs. No process may have the folder open.
 */
export function givenPeerPortIn(dataFolder: string): number | null {
  const { peerURLs, clientURLs } = urlsIn(dataFolder);
  const clientPort = portIn(clientURLs[0] ?? '');
  return clientPort !== null && portIn(peerURLs[0] ?? '') === clientPort + 1 ? clientPort + 1 : null;
}
