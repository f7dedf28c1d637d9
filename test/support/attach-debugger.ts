import { once } from 'node:events';
import { WebSocket } from 'ws';
import { waitFor } from '../e2e/harness/wait.js';

/** Connects to Node's inspector as an editor does. */
export async function attachDebugger(url: string) {
  const socket = new WebSocket(url);
  const pauses: { callFrames: { functionName: string }[] }[] = [];
  let [sent, answered] = [0, 0];
  socket.on('message', (data: Buffer) => {
    const { id, method, params } = JSON.parse(data.toString());
    answered = id ?? answered;
    if (method === 'Debugger.paused') pauses.push(params);
  });
  await once(socket, 'open');
  const send = (method: string) => {
    const id = ++sent;
    socket.send(JSON.stringify({ id, method }));
    return waitFor(method, () => answered >= id);
  };
  await send('Debugger.enable');
  await send('Runtime.runIfWaitingForDebugger');
  return {
    /** @returns the name of the function in which the program has stopped */
    untilPaused: async () => (await waitFor('a breakpoint', () => pauses.shift())).callFrames[0]?.functionName,
    resume: () => send('Debugger.resume'),
    detach: () => socket.close(),
  };
}
