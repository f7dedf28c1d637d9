// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { type FederationNode, type NodeFederation, startTestNodes } from '../../../testing/test-federation.js';

describe("a node's address", () => {
  let nodes: NodeFederation;
  let node: FederationNode;
  const at = (host: string): string => `http://${host}:${node.port}`;
  const address = (): string => node.get(NodeConfig).file.publicUrl;
  const restart = () => node.stop().then(() => node.start());

  beforeAll(async () => {
    nodes = await startTestNodes(1);
    [node] = nodes.nodes as [FederationNode];
  });
  afterAll(() => nodes?.stop());

  it('follows a move, which a reload does not mistake for an edit of node.json', async () => {
    await node.admin('POST', '/federation/move', { urls: [at('localhost')] });
    expect([await node.get(NodeConfig).reload(), address()]).toEqual([[], at('localhost')]);
  });

  it('takes along a contact that is only the address, and no other', async () => {
    for (const [contact, after] of [
      [at('127.0.0.1'), at('localhost')],
      ['+41 44', '+41 44'],
    ]) {
      await node.admin('POST', '/federation/move', { urls: [at('127.0.0.1')], contact });
      await node.admin('POST', '/federation/move', { urls: [at('localhost')] });
      expect((await node.admin('GET', '/card')).contact).toBe(after);
    }
  });

  it('follows a later edit of node.json', async () => {
    // Not a loopback name to the node, yet its certificate check reaches only its own port.
    const publicUrl = `https://[::ffff:7f00:1]:${node.port}`;
    await node.get(NodeConfig).save({ publicUrl });
    await restart();
    expect((await node.admin('GET', '/card')).urls).toEqual([publicUrl]);
  });

  it('does not let a public node reach its own machine by announcing a loopback address', async () => {
    await node.admin('POST', '/federation/urls', { urls: [at('localhost')] });
    expect(address()).toBe(at('localhost'));
    await expect(node.admin('POST', '/federation/move', { urls: [at('127.0.0.1')] })).rejects.toThrow(
      'not a public address',
    );
  });
});
