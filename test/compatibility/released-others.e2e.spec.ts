// @tier full
import { jest } from '@jest/globals';
import { releasesOfTier } from './release-set.js';
import { describeReleasedData } from './released-data.fixture.js';
import { describeReleasedRecords } from './released-records.fixture.js';
import { describeReleasedReshare } from './released-reshare.fixture.js';

jest.setTimeout(300_000);

describeReleasedData(releasesOfTier('full'));
describeReleasedRecords(releasesOfTier('full'));
describeReleasedReshare(releasesOfTier('full'));
