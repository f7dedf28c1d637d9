import { runProgram } from './programs.js';

/** Runs a command of docs/examples/ecash-wallet on a device, and answers its questions in order. */
export async function exampleWallet(device: string, args: readonly string[], ...answers: string[]) {
  const input = answers.map((answer) => `${answer}\n`).join('');
  const output = await runProgram(['ecash-wallet', device, ...args], {}, input || undefined);
  const field = (name: string): string => {
    const value = new RegExp(`^${name}: (.*)$`, 'm').exec(output)?.[1];
    if (value === undefined) throw new Error(`the wallet printed no ${name}: ${output}`);
    return value;
  };
  return { output, field, msats: () => Number.parseInt(field('Balance'), 10) };
}
