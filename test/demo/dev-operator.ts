import { loginResponse } from '@wardkeep/operator';
import { randomBytes } from 'node:crypto';
import type { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';

/** Gives a node an administrator who gets its mail. Returns the password. */
export async function addOperator(node: DevNode, name: string): Promise<string> {
  const password = randomBytes(12).toString('base64url');
  const body = { name, role: 'admin', password } as const;
  await node.console.send('createOperator', { body });
  await setOperatorMail(node, name, password);
  return password;
}

/** Only operators themselves can set their address, so this signs in. */
async function setOperatorMail(node: DevNode, name: string, password: string): Promise<void> {
  const call = async (method: string, path: string, body: object, token?: string): Promise<Response> => {
    const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
    const response = await fetch(`${node.adminUrl}/admin/v1/${path}`, { method, headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path} on ${node.plan.name} responded with status ${String(response.status)}`);
    return response;
  };
  const { token } = loginResponse.parse(await (await call('POST', 'login', { name, password })).json());
  await call('PUT', 'me/mail', { address: `${name}@${node.mailDomain}` }, token);
  await call('POST', 'logout', {}, token);
}
