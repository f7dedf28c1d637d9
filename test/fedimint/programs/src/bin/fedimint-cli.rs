//! Fedimint's command line with its default modules.

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let cli = fedimint_cli::FedimintCli::new(env!("FEDIMINT_BUILD_FORCE_GIT_HASH"))?;
    cli.with_default_modules().run().await;
    Ok(())
}
