-- CreateTable
CREATE TABLE "kem_keys" (
    "digest" TEXT NOT NULL,
    "sealing" TEXT NOT NULL,
    "reshare" TEXT NOT NULL,

    CONSTRAINT "kem_keys_pkey" PRIMARY KEY ("digest")
);
