import { runProgram, startProgram } from './programs.js';

/** Runs a command of the wallet, and kills it if it says this on standard error. Returns its output. */
export async function killWalletAt(said: string, device: string, args: readonly string[], ...answers: string[]) {
  const program = startProgram(['ecash-wallet', device, ...args]);
  program.child.stderr.on('data', () => program.said.stderr.includes(said) && program.child.kill('SIGKILL'));
  program.child.stdin.end(answers.map((answer) => `${answer}\n`).join(''));
  const { code, stdout, stderr } = await program.ended;
  if (code !== null && code !== 0) throw new Error(`the wallet ended with ${code}: ${stdout}\n${stderr}`);
  return stdout;
}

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
