// @tier ci
import { jest } from '@jest/globals';
import { releasesOfTier } from './release-set.js';
import { describeReleasedRecords } from './released-records.fixture.js';
import { describeReleasedReshare } from './released-reshare.fixture.js';

jest.setTimeout(300_000);

describeReleasedRecords(releasesOfTier('ci'));
describeReleasedReshare(releasesOfTier('ci'));
