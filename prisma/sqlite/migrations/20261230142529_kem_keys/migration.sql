-- CreateTable
CREATE TABLE "kem_keys" (
    "digest" TEXT NOT NULL PRIMARY KEY,
    "sealing" TEXT NOT NULL,
    "reshare" TEXT NOT NULL
);
