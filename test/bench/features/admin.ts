import type { Page } from 'playwright-core';
import { addOperator, fillApproval, typeLogin } from '../../browser/harness/admin-steps.js';
import { signCase } from '../../browser/harness/by-name-steps.js';
import { CheapPhone } from './cheap-phone.js';
import type { FeatureName, Interface } from './features.js';
import { type Job, need } from './job.js';

type Step = readonly [path: (job: Job) => string, act: (page: Page, job: Job) => Promise<unknown>];

const see = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
const ofCase = ({ claimId }: Job): string => `/cases/${need(claimId)}`;

async function signIn(page: Page): Promise<void> {
  await typeLogin(page);
  await page.getByRole('heading', { level: 1, name: 'Cases' }).waitFor();
}

const STEPS: Partial<Record<FeatureName, Step>> = {
  start: [() => '/cases', signIn],
  tasks: [
    () => '/cases',
    (page, { count }) =>
      page
        .locator('.admin-cases tbody tr')
        .nth(need(count) - 1)
        .waitFor(),
  ],
  case: [ofCase, (page) => page.getByRole('link', { name: 'Details', exact: true }).waitFor()],
  approve: [ofCase, (page, { identity }) => fillApproval(page, identity).then(() => signCase(page, 'Hold to approve'))],
  slips: [
    () => '/members',
    async (page, { count }) => {
      await page.getByRole('button', { name: /slips/i }).click();
      await see(page, `${String(count)} slips are ready`);
    },
  ],
  members: [() => '/members', (page) => page.getByRole('table', { name: 'Members' }).waitFor()],
  health: [() => '/conditions', (page) => page.locator('main details summary').last().waitFor({ state: 'attached' })],
};

/** Each sample opens the app in a new tab. “Start” is a first visit, with an empty cache and the sign-in. */
export const admin: Interface = {
  steps: STEPS,
  async open({ federation, meteredAdminUrl }) {
    const { adminUrl } = federation.at(1);
    await addOperator(federation.at(1));
    const phone = await CheapPhone.open(new Map([[adminUrl, meteredAdminUrl]]));
    let isSignedIn = false;
    return {
      async ready(feature, job) {
        if (!isSignedIn && feature !== 'start') {
          const first = await phone.newTab();
          await first.goto(`${adminUrl}/#/cases`);
          await signIn(first);
        }
        isSignedIn = true;
        await (await phone.newTab()).goto(`${adminUrl}/health/live`);
        const [pathOf, act] = need(STEPS[feature]);
        return () => phone.measure((page) => page.goto(`${adminUrl}/#${pathOf(job)}`).then(() => act(page, job)));
      },
      close: () => phone.close(),
    };
  },
};
