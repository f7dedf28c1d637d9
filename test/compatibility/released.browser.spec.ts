// @tier ci
import { jest } from '@jest/globals';
import { releasesOfTier } from './release-set.js';
import { describeReleasedBrowserState } from './released-browser.fixture.js';

jest.setTimeout(300_000);

describeReleasedBrowserState(releasesOfTier('ci'));
