import { describe, expect, it } from '@jest/globals';
import { isIos, isWebKit, looksEmbedded } from './platform.js';

const MAC = 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 Version/18.0 Safari/605.1.15';

describe('the platform', () => {
  it.each([
    [
      'Safari on an iPhone',
      'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0) AppleWebKit/605.1.15 Safari/604.1',
      5,
      true,
      true,
    ],
    ['Chrome on an iPhone', 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0) AppleWebKit/605.1.15 CriOS/130', 5, true, true],
    ['Safari on an iPad', MAC, 5, true, true],
    ['Safari on a Mac', MAC, 0, false, true],
    [
      'Chrome on Android',
      'Mozilla/5.0 (Linux; Android 15) AppleWebKit/537.36 Chrome/130 Safari/537.36',
      5,
      false,
      false,
    ],
    ['Firefox on a Mac', 'Mozilla/5.0 (Macintosh; rv:130.0) Gecko/20100101 Firefox/130.0', 0, false, false],
  ])('is recognised for %s', (_, userAgent, maxTouchPoints, ios, webKit) => {
    const browser = { userAgent, maxTouchPoints };
    expect([isIos(browser), isWebKit(browser)]).toEqual([ios, webKit]);
  });
});

it.each([
  ['(Linux; Android 9; wv) Version/4.0 Chrome/100 Mobile Safari/537.36', true],
  ['(Linux; Android 12) Chrome/110 Mobile Safari/537.36 [FB_IAB/FB4A;FBAV/400]', true],
  ['(iPhone; CPU iPhone OS 15_4) AppleWebKit/605.1.15 Mobile/15E148', true],
  ['(iPhone; CPU iPhone OS 15_4) Mobile/15E148 Safari/604.1 Line/13.1', true],
  ['(iPhone; CPU iPhone OS 15_4) CriOS/100 Mobile/15E148 Safari/604.1', false],
  ['(Linux; Android 9) SamsungBrowser/19.0 Chrome/102 Mobile Safari/537.36', false],
  ['(Android 9; Mobile; rv:130.0) Gecko/130.0 Firefox/130.0', false],
])('looksEmbedded for %s is %s', (userAgent, isEmbedded) => {
  expect(looksEmbedded({ userAgent, maxTouchPoints: 5 })).toBe(isEmbedded);
});
