import { eventually, type FederationNode } from '../../../testing/test-federation.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { AppHomeService } from './app-home.service.js';

/** Signs a vote as one guardian, without publishing it. */
export async function voteOf(node: FederationNode, url: string, number: number) {
  const federation = node.get(FederationService);
  const { id: configId } = (await federation.current()).current;
  return federation.sign('app-home', { configId, number, url, holder: 'Valley Software' });
}

/** Has q or more guardians sign a home, and waits until each of them knows that it is in force. */
export async function signHome(nodes: readonly FederationNode[], url: string, number: number): Promise<void> {
  for (const node of nodes) await node.get(StatementService).publish(await voteOf(node, url, number));
  for (const node of nodes) await eventually(async () => (await node.get(AppHomeService).find())?.url === url);
}
