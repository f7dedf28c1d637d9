/** The user's language, without the translation library. */

/** The supported languages, with their native names. */
export const LANGUAGES = Object.freeze({ en: 'English', es: 'Español' });
export type Language = keyof typeof LANGUAGES;

/** Where `localStorage` keeps the user's choice. */
export const LANGUAGE_KEY = 'wardkeep-language';

function isLanguage(value: string | null | undefined): value is Language {
  return value !== null && value !== undefined && Object.hasOwn(LANGUAGES, value);
}

/** Reads a display setting. A browser that blocks storage throws, and must still show the page that says so. */
export function findSetting(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

export function preferredLanguage(): Language {
  const spoken = navigator.languages.map((tag) => tag.split('-')[0]);
  return [findSetting(LANGUAGE_KEY), ...spoken].find(isLanguage) ?? 'en';
}
