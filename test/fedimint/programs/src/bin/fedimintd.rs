//! A guardian with Fedimint's default modules.

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let commit = env!("FEDIMINT_BUILD_FORCE_GIT_HASH");
    match fedimintd::run(fedimintd::default_modules(), commit, None).await? {}
}
