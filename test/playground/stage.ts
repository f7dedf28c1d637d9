/** Everything that a visitor can change: the nodes, their clock, the mail and the story. */
import type { CaseSummary } from '@wardkeep/operator';
import { rm } from 'node:fs/promises';
import type { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import { MailSink } from '../demo/mail-sink.js';
import { claimStepsDone } from './claim-steps.js';
import type { ShiftedClock } from '@wardkeep/cli/dist/trial/shifted-clock.js';
import { Story } from './story.js';
import type { Mail, PlaygroundView } from './views.js';

/** Starts new nodes, and founds their federation. */
async function beginStory(federation: DevFederation, sink: MailSink): Promise<Story> {
  await federation.start();
  for (const node of federation.nodes) await sink.serve(node);
  return Story.begin(federation.first, await federation.found(() => undefined));
}

export class Stage {
  #cases: readonly CaseSummary[] = [];

  private constructor(
    readonly federation: DevFederation,
    readonly clock: ShiftedClock,
    /** Grows as guardians send mail. */
    readonly mail: Mail[],
    private readonly sink: MailSink,
    public story: Story,
  ) {}

  /** @param federation - nodes that have not started yet */
  static async open(federation: DevFederation, clock: ShiftedClock, print: (text: string) => void): Promise<Stage> {
    const mail: Mail[] = [];
    const sink = await MailSink.start(print, (each) => mail.push(each));
    return new Stage(federation, clock, mail, sink, await beginStory(federation, sink));
  }

  /** Replaces the nodes with new ones on the same ports. Devices erase themselves when they meet the new story. */
  async startOver(): Promise<void> {
    await Promise.all(
      this.federation.nodes.map(async (node) => {
        await node.stop(0);
        await rm(node.plan.folder, { recursive: true, force: true, maxRetries: 5 });
      }),
    );
    this.clock.reset();
    this.mail.length = 0;
    await Promise.all(this.federation.nodes.map(({ plan }) => DevNode.make(plan)));
    this.story = await beginStory(this.federation, this.sink);
  }

  async stepsDone(): Promise<PlaygroundView['stepsDone']> {
    const { first } = this.federation;
    // `npm run dev` restarts the node, whose cases do not change meanwhile.
    if (first.isUp) this.#cases = (await first.console.send('cases', { query: { status: 'all' } })).cases;
    return {
      owner: this.story.enrolmentStepsDone,
      phone: claimStepsDone(this.#cases, 'recovery'),
      heir: claimStepsDone(this.#cases, 'inheritance'),
    };
  }
}
