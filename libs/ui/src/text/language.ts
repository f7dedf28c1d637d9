/** Language selection and message loading. */
import i18next, { type BackendModule, type i18n } from 'i18next';
import { initReactI18next } from 'react-i18next';
import en from '../messages/en.json';
import { atMost } from './at-most.js';
import { type Language, LANGUAGE_KEY, LANGUAGES, preferredLanguage } from './preferred-language.js';

export { type Language, LANGUAGES };

/** An imported `messages/*.json` file. */
export interface MessageFile {
  readonly default: object;
}

type FetchMessages = () => Promise<MessageFile>;

/** An app's messages: bundled English, and loaders for the other languages. */
type Messages = {
  readonly en: object;
  /** Namespaces that load on the first `useTranslation` that names them, and are then visible to all components. */
  readonly parts?: Readonly<Record<string, Readonly<Record<Language, FetchMessages>>>>;
} & Readonly<Record<Exclude<Language, 'en'>, FetchMessages>>;

/** Joins two files of texts, which may both have parts of one group. */
export function mergeTexts(one: object, other: object): object {
  const merged: Record<string, unknown> = { ...one };
  for (const [key, value] of Object.entries(other) as [string, string | object][])
    merged[key] = typeof value === 'string' ? value : mergeTexts(merged[key] ?? {}, value);
  return merged;
}

/** Joins the files of an `import.meta.glob` into one loader. */
export const mergeMessages =
  (files: Readonly<Record<string, FetchMessages>>): FetchMessages =>
  async () => {
    const loaded = await Promise.all(Object.values(files).map((fetch) => fetch()));
    return { default: loaded.map((file) => file.default).reduce(mergeTexts, {}) };
  };

/** Switches the language once its texts have arrived, and only then stores it: the next start would wait for them. */
export async function setLanguage(language: Language): Promise<void> {
  await i18next.changeLanguage(language);
  // A later choice may have overtaken this one.
  localStorage.setItem(LANGUAGE_KEY, i18next.language);
}

/** Initializes i18next with the namespaces `app` and `ui`. Resolves once the preferred language has loaded. */
export async function startMessages({ en: english, es, parts = {} }: Messages): Promise<i18n> {
  const fetchers: Record<string, FetchMessages> = {
    'es/app': es,
    'es/ui': () => import('../messages/es.json'),
    'en/estate': () => import('../messages/estate.en.json'),
    'es/estate': () => import('../messages/estate.es.json'),
  };
  for (const [part, languages] of Object.entries(parts))
    for (const [language, fetch] of Object.entries(languages)) fetchers[`${language}/${part}`] = fetch;
  const fetching: BackendModule = {
    type: 'backend',
    init: () => undefined,
    read: (language, namespace, callback) => {
      const fetched = fetchers[`${language}/${namespace}`]?.() ?? Promise.resolve({ default: {} });
      fetched.then(
        (messages) => callback(null, messages.default),
        (error: unknown) => callback(error instanceof Error ? error : String(error), null),
      );
    },
  };
  await i18next
    .use(fetching)
    .use(initReactI18next)
    .init({
      lng: preferredLanguage(),
      // Every language has every text, so English need not be downloaded as well.
      fallbackLng: false,
      defaultNS: 'app',
      ns: ['app', 'ui'],
      fallbackNS: ['app', ...Object.keys(parts)],
      resources: { en: { app: english, ui: en } },
      partialBundledLanguages: true,
      interpolation: { escapeValue: false },
      returnNull: false,
    });
  i18next.services.formatter?.add('atMost', atMost);
  // The first screen lets the user choose while these texts load.
  if (i18next.language !== preferredLanguage()) await i18next.changeLanguage(preferredLanguage());
  const tell = (language: string): void => {
    document.documentElement.lang = language;
  };
  tell(i18next.language);
  i18next.on('languageChanged', tell);
  import.meta.hot?.on('wardkeep:messages', (saved: SavedMessages) => showSaved(saved, Object.keys(parts)));
  return i18next;
}

/** A file of texts that was saved while Vite's development server runs. */
interface SavedMessages {
  readonly language: string;
  /** Whether the file belongs to this package instead of the app. */
  readonly isShared: boolean;
  readonly texts: object;
}

/** Redraws the page with the saved texts. A built app does not contain this function. */
function showSaved({ language, isShared, texts }: SavedMessages, parts: readonly string[]): void {
  const hasTexts = (part: string): boolean =>
    Object.keys(texts).some((key) => i18next.getResource(language, part, key) !== undefined);
  const namespace = isShared ? 'ui' : (parts.find(hasTexts) ?? 'app');
  // A language that has not loaded yet will load from the saved file.
  if (!i18next.hasResourceBundle(language, namespace)) return;
  i18next.addResourceBundle(language, namespace, texts, true, true);
  i18next.emit('languageChanged', i18next.language);
}
