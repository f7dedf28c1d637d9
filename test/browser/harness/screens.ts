import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { parseInvite } from '@wardkeep/protocol/internal';
import type Axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { claimAs, joinedDevice } from '../../e2e/support/claims/index.js';
import type { RunningFederation } from '../../e2e/harness/index.js';
import { addOperator, signIn } from './admin-steps.js';
import { addNameToSheet, leaveItem } from './leave-item.js';
import { goToPath, openClaim, importDeviceState } from './portal-steps.js';
import { Person, SIZES } from './tab.js';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const BENEFICIARY = { surname: 'Sample', givenNames: 'Ben', dateOfBirth: '2004-06-01' };

/** A screen of one of the apps. */
export interface Screen {
  /** For its picture: `admin-cases`. */
  readonly name: string;
  readonly page: Page;
  /** Path after the hash. */
  readonly path: string;
}

const ADMIN_PATHS = [
  'cases',
  'practice',
  'usage',
  'members',
  'members/new',
  'members/list',
  'members/invites',
  'federation',
  'renewal',
  'founding',
  'log',
  'operators',
  'account',
  'mail',
];
const PORTAL_PATHS = ['protect', 'backups', 'move', 'recover', 'heirs', 'inheritance'];

/** Gives every screen something to show: an owner with an inheritance plan, a claimant and an operator. */
export async function prepareScreens(
  browser: Browser,
  federation: RunningFederation,
): Promise<{ readonly screens: readonly Screen[]; readonly people: readonly Person[] }> {
  const node = federation.at(1);
  await addOperator(node);
  const [owner, claimant, operator, visitor] = await Promise.all([1, 2, 3, 4].map(() => Person.with(browser)));
  if (owner === undefined || claimant === undefined || operator === undefined || visitor === undefined)
    throw new Error();
  const device = await joinedDevice(federation);
  const backup = `backups/${await leaveItem(device, { owner: IDENTITY, label: 'Savings wallet', people: [BENEFICIARY] })}`;
  const kit = `kit/${encodeBase64url(parseInvite(federation.plainInvite()).federationId)}`;
  const ownerPage = await importDeviceState(owner, federation.home, device);
  await goToPath(ownerPage, '/inheritance/letters');
  await addNameToSheet(ownerPage, IDENTITY);
  const claimantPage = await claimant.open(federation.home);
  const claimId = await openClaim(claimantPage, node.url, { ...IDENTITY, surname: 'Example' });
  await claimAs(federation, { ...IDENTITY, surname: 'Another' });
  const operatorPage = await signIn(operator, node, '/cases');
  const visitorPage = await visitor.open(node.adminUrl);
  const screen = (app: string, page: Page) => (path: string, name?: string) => ({
    name: `${app}-${name ?? (path === '' ? 'start' : path)}`,
    page,
    path,
  });
  const [admin, portal] = [screen('admin', operatorPage), screen('portal', ownerPage)];
  const screens = [
    screen('admin', visitorPage)('', 'sign-in'),
    ...ADMIN_PATHS.map((path) => admin(path, path.replace('/', '-'))),
    admin(`cases/${claimId}`, 'case'),
    portal(''),
    ...PORTAL_PATHS.map((path) => portal(path)),
    portal(kit, 'kit'),
    portal('inheritance/letters', 'letters'),
    ...['change', 'delete', 'family'].map((name) => portal(`${backup}/${name}`, name)),
    screen('portal', claimantPage)(`claims/${claimId}`, 'claim'),
  ];
  return { screens, people: [owner, claimant, operator, visitor] };
}

/** Shows a screen, and waits until nothing loads any more. */
export async function showScreen({ page, path }: Screen): Promise<void> {
  // A screen that is shown names the page anew.
  await page.evaluate((hash) => {
    if ((window.location.hash || '#/') === hash) return;
    document.title = '';
    window.location.hash = hash;
  }, `#/${path}`);
  await page.waitForFunction(() => document.title !== '');
  await page.getByRole('heading', { level: 1 }).first().waitFor();
  await page.waitForFunction(() => document.querySelector('[role=status][aria-label^="Loading"]') === null);
}

/** Sets the window size and the colours together, so that the page is laid out and painted once. */
export async function setDisplay(page: Page, size: keyof typeof SIZES, colorScheme: 'light' | 'dark'): Promise<void> {
  await Promise.all([page.setViewportSize(SIZES[size]), page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })]);
}

/** How far a page is wider than its window, pixels. */
export const overflowOf = (page: Page): Promise<number> =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);

/**
 * Brings every finite animation to its end, so that colours and positions are final. Awaiting `finished` would hang: Chromium never
 * settles that promise for an element inside a closed `<details>`.
 */
export async function finishAnimations(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const frame = (): Promise<unknown> => new Promise((resolve) => requestAnimationFrame(resolve));
    await frame();
    await frame();
  });
  // The end of one transition can start another, in a child that inherits the property.
  await page.waitForFunction(() => {
    const running = document
      .getAnimations()
      .filter(
        ({ playState, effect }) => playState === 'running' && effect?.getComputedTiming().iterations !== Infinity,
      );
    for (const animation of running) animation.finish();
    return running.length === 0;
  });
}

/** Returns the serious and critical faults that axe finds on a page, one line each. */
export async function findAxeViolations(page: Page): Promise<string[]> {
  await finishAnimations(page);
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(AXE);
  return page.evaluate(async () => {
    const { axe } = globalThis as unknown as { axe: typeof Axe & { _audit: { rules: Axe.Rule[] } } };
    const isSerious = ({ impact }: { readonly impact?: Axe.ImpactValue }): boolean =>
      impact === 'serious' || impact === 'critical';
    // A violation has the impact of its rule, so lesser rules need not run. `getRules()` does not tell the impact.
    const lesser = axe._audit.rules.filter((rule) => rule.impact !== undefined && !isSerious(rule));
    const rules = Object.fromEntries(lesser.map(({ id }) => [id, { enabled: false }]));
    // Faults are reported by their HTML, and no serious rule needs preloaded style sheets or media.
    const { violations } = await axe.run(document, {
      rules,
      resultTypes: ['violations'],
      selectors: false,
      preload: false,
    });
    return violations
      .filter(isSerious)
      .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`);
  });
}
