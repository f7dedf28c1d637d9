import type { Page } from 'playwright-core';
import { SIZES } from './tab.js';

/** What a page reports when the person acts on it or reads it. */
interface Sighting {
  readonly title: string;
  readonly words: number;
  /** Of the page's content, in pixels. */
  readonly height: number;
  /** True the first time that the person changes a control. */
  readonly isNewField: boolean;
}

interface CountedScreen {
  readonly title: string;
  fields: number;
  words: number;
  height: number;
}

type Reporters = Record<string, (sighting?: Sighting) => Promise<void>>;

/** Runs in a page. Reports the screen at every click, key press and change, before the app reacts to it. */
function watch(binding: string): void {
  const reporters = globalThis as unknown as Reporters;
  const isShown = (element: Element): boolean => {
    const { width, right } = element.getBoundingClientRect();
    const isFolded = element.matches('details:not([open])');
    return width > 1 && right > 0 && !isFolded && element.checkVisibility({ visibilityProperty: true });
  };
  const countWords = (): number => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    let text = '';
    while (walker.nextNode() !== null) {
      const { parentElement, previousSibling, textContent } = walker.currentNode;
      if (parentElement === null || parentElement.closest('.portal-sheet, textarea') !== null) continue;
      if (isShown(parentElement)) text += `${previousSibling instanceof Text ? '' : ' '}${textContent ?? ''}`;
    }
    for (const select of document.querySelectorAll('select')) {
      if (isShown(select)) text += ` ${select.selectedOptions[0]?.text ?? ''}`;
    }
    return text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
  };
  const report = async (isNewField: boolean): Promise<void> => {
    const title = document.querySelector('h1')?.textContent ?? '';
    const height = (document.querySelector('main')?.getBoundingClientRect().bottom ?? 0) + window.scrollY;
    await reporters[binding]?.({ title, words: countWords(), height, isNewField });
  };
  const changed = new Set<unknown>();
  const onChange = ({ target }: Event): void => {
    const field = target instanceof HTMLInputElement && target.type === 'radio' ? target.name : target;
    // A review switches the language to take its pictures.
    const isLanguage =
      target instanceof HTMLSelectElement &&
      target.querySelector('[value=es]') !== null &&
      target.closest('header') !== null;
    if (isLanguage || changed.has(field)) return;
    changed.add(field);
    void report(true);
  };
  for (const type of ['input', 'change']) window.addEventListener(type, onChange, true);
  for (const type of ['pointerdown', 'keydown']) window.addEventListener(type, () => void report(false), true);
  reporters[`${binding}Read`] = () => report(false);
}

let journeys = 0;

/**
 * Counts the screens, fields and words of a journey on a phone, by watching what a test does.
 *
 * - A screen is a view that the person acts on, or reads with {@link Journey.read}. A new main heading starts a new screen.
 * - A field is a control that the person fills, ticks or chooses. A group of radio buttons is one field.
 * - Words are all visible words of each screen in its fullest state, without closed sections and printed sheets.
 * - Heights are those of each screen in its tallest state, in phone heights.
 */
export class Journey {
  readonly screens: CountedScreen[] = [];
  readonly #binding = `wardkeepJourney${String((journeys += 1))}`;
  #isOver = false;
  #startsScreen = false;

  /** Starts counting in this tab, and in tabs that the same person opens later. */
  static async start(page: Page): Promise<Journey> {
    const journey = new Journey();
    await page.setViewportSize(SIZES.phone);
    await page.context().exposeFunction(journey.#binding, (sighting: Sighting) => journey.#add(sighting));
    await page.context().addInitScript(watch, journey.#binding);
    await page.evaluate(watch, journey.#binding);
    return journey;
  }

  /**
   * Counts what the page shows now. Needed for a screen that the person only reads.
   *
   * @param isNewScreen - for a different view under the same heading as the last
   */
  async read(page: Page, { isNewScreen = false } = {}): Promise<void> {
    if (page.viewportSize()?.width !== SIZES.phone.width) throw new Error('a journey is counted at phone size');
    this.#startsScreen = isNewScreen;
    await page.evaluate((name) => (globalThis as unknown as Reporters)[name]?.(), `${this.#binding}Read`);
  }

  /** Reads the last screen, stops counting and returns the totals. */
  async end(page: Page): Promise<Readonly<Record<'screens' | 'fields' | 'words' | 'heights', number>>> {
    await this.read(page);
    this.#isOver = true;
    const sum = (key: 'fields' | 'words' | 'height'): number =>
      this.screens.reduce((total, screen) => total + screen[key], 0);
    const heights = sum('height') / SIZES.phone.height;
    return { screens: this.screens.length, fields: sum('fields'), words: sum('words'), heights };
  }

  #add({ title, words, height, isNewField }: Sighting): void {
    if (this.#isOver) return;
    let screen = this.screens.at(-1);
    if (screen?.title !== title || this.#startsScreen) {
      screen = { title, fields: 0, words: 0, height: 0 };
      this.screens.push(screen);
    }
    this.#startsScreen = false;
    screen.words = Math.max(screen.words, words);
    screen.height = Math.max(screen.height, height);
    if (isNewField) screen.fields += 1;
  }
}
